import type { Page } from 'playwright-core';

/**
 * The workbench takes each message of its socket as a blob and reads that through the browser's main
 * process. This hands it the bytes directly.
 */
const withoutBlobs = `{
  globalThis.WebSocket = class extends WebSocket {
    constructor(...input) {
      super(...input);
      this.binaryType = 'arraybuffer';
    }
  };
  const read = FileReader.prototype.readAsArrayBuffer;
  FileReader.prototype.readAsArrayBuffer = function (data) {
    if (data instanceof ArrayBuffer) queueMicrotask(() => this.onload({ target: { result: data } }));
    else read.call(this, data);
  };
}`;

/** The private path to a page's DevTools session, in the Playwright version that package.json pins. */
interface PageInternals {
  readonly _connection: {
    toImpl(page: Page): {
      readonly delegate: {
        readonly _mainFrameSession: {
          readonly _client: { send(method: string): Promise<unknown> };
        };
      };
    };
  };
}

/**
 * Loads a served VS Code. Passing its messages as blobs, and reporting each one to Playwright, would
 * take a fifth of the processor time of a test. So the page has no network events afterwards.
 */
export async function loadWorkbench(page: Page, address: string): Promise<void> {
  await page.addInitScript(withoutBlobs);
  await page.goto(address);
  // Playwright has no option for this.
  const { delegate } = (page as unknown as PageInternals)._connection.toImpl(page);
  await delegate._mainFrameSession._client.send('Network.disable');
}
