import type { FrameLocator, Locator } from 'playwright-core';
import type { VSCodeWindow } from './vscodeWindow';

/** The explorer that is in front in a window, as a person sees it. */
export class ExplorerPage {
  constructor(private readonly window: () => VSCodeWindow) {}

  /** The page inside of the webview's two frames. */
  get page(): FrameLocator {
    return this.window()
      .page.frameLocator('iframe.webview.ready:visible')
      .frameLocator('iframe#active-frame');
  }

  get search(): Locator {
    return this.page.getByRole('combobox');
  }

  /** The row of the table that says something. */
  row(text: string | RegExp): Locator {
    return this.page.locator('.rows .row', { hasText: text }).first();
  }

  /** Waits until the line on what is covered says something. */
  async covered(text: string | RegExp): Promise<void> {
    await this.page.locator('.coverage', { hasText: text }).waitFor();
  }

  async selected(text: string | RegExp): Promise<void> {
    await this.page.locator('.row.selected', { hasText: text }).waitFor();
  }

  /** Opens it by a click on a row of the tree. */
  async open(label: string): Promise<void> {
    await (await this.window().treeRow(label)).click({ position: { x: 70, y: 10 } });
  }

  /** Waits until who did what is known, and what is missing. */
  async explained(): Promise<void> {
    await this.covered(/(?:None|\d) missing/);
  }
}
