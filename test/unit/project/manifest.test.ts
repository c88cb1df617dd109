import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { generatedParts } from '../../../generators/generatedFiles';
import * as schemes from '../../../src/vscode/addresses/schemes';

interface Entry {
  readonly command?: string;
  readonly group?: string;
  readonly key?: string;
  readonly win?: string;
  readonly submenu?: string;
  readonly when?: string;
}

interface Manifest {
  readonly contributes: {
    readonly commands: readonly {
      readonly command: string;
      readonly title: string;
      readonly category?: string;
    }[];
    readonly configuration: {
      readonly properties: Readonly<
        Record<string, { readonly properties?: object; readonly additionalProperties?: unknown }>
      >;
    };
    readonly keybindings: readonly Entry[];
    readonly menus: Readonly<Record<string, readonly Entry[]>>;
    readonly resourceLabelFormatters: readonly object[];
    readonly walkthroughs: readonly {
      readonly steps: readonly {
        readonly title: string;
        readonly description: string;
        readonly media: {
          readonly image: string | Readonly<Record<string, string>>;
          readonly altText: string;
        };
        readonly completionEvents: readonly string[];
      }[];
    }[];
  };
}

function json(file: string): unknown {
  return JSON.parse(readFileSync(file, 'utf8'));
}

const { commands, configuration, keybindings, menus, walkthroughs } = (
  json('package.json') as Manifest
).contributes;
const strings = json('package.nls.json') as Readonly<Record<string, string>>;
const hidden = (menus.commandPalette ?? [])
  .filter(({ when }) => when === 'false')
  .map(({ command }) => command);

/** What a hand does again and again while it reads. */
const reading = commands
  .map(({ command }) => command)
  .filter((command) => /\.goTo(?:Next|Previous)|\.goTo(?:Time|Sequence)$/.test(command));

describe('the schemes of the extension', () => {
  it('each separate their paths with a slash, also for a Windows client of a Linux host', () => {
    const foreign: readonly unknown[] = [schemes.liveTailScheme, schemes.localScheme];
    const own = Object.entries(schemes).flatMap(([name, scheme]) =>
      name.endsWith('Scheme') && !foreign.includes(scheme) ? [scheme] : [],
    );
    const formatting = { label: '${path}', separator: '/' };
    assert.deepEqual(
      new Set((json('package.json') as Manifest).contributes.resourceLabelFormatters),
      new Set(own.map((scheme) => ({ scheme, formatting }))),
    );
  });
});

describe('the commands of the extension', () => {
  it('each have a title and the category CloudHSM', () => {
    for (const { command, title, category } of commands) {
      assert.equal(category, 'CloudHSM', command);
      // The type `CommandId` is derived from these keys.
      const key = command.replace('cloudhsm', 'command');
      assert.equal(title, `%${key}%`);
      assert.match(strings[key] ?? '', /^[A-Z]/, command);
    }
  });

  it('have distinct titles in the palette', () => {
    const shown = commands.filter(({ command }) => !hidden.includes(command));
    const titles = shown.map(({ title }) => strings[title.slice(1, -1)]);
    assert.deepEqual([...new Set(titles)], titles);
  });

  it('are in the palette, unless they need what was clicked or another command does the same', () => {
    const ofRows = [
      'retry',
      'refreshRow',
      'loadMore',
      'clearNameFilter',
      'removeFavourite',
      'exploreCluster',
    ];
    const repeats = ['openLargeLog', 'compareTwoTimes', 'filterEvents'];
    assert.deepEqual(
      new Set(hidden.filter((command) => !command?.startsWith('cloudhsm.row.'))),
      new Set(
        [...ofRows, 'exploreFiles', 'addException', ...repeats].map((name) => `cloudhsm.${name}`),
      ),
    );
  });

  it('are always in the palette if they prompt for their target', () => {
    const conditional = menus.commandPalette?.map(({ command }) => command) ?? [];
    const asking =
      /\.(?:refresh|explore|copyName|addFavourite|filterNames|show(?:Sample|Findings)|shareWithAssistants|writeAuditReport)$/;
    assert.deepEqual(
      conditional.filter((command = '') => asking.test(command)),
      [],
    );
  });

  it('have one entry in the menu of files and folders, which names the extension', () => {
    const titles = menus['explorer/context']?.map(
      ({ command = '' }) => strings[command.replace('cloudhsm', 'command')],
    );
    assert.deepEqual(titles, [`Open in ${strings['extension.displayName']}`]);
  });

  it('include exactly one menu item each for decoding a stream and a raw log', () => {
    const titlesIn = (menu: string, kind: string) =>
      (menus[menu] ?? [])
        .filter(({ command = '' }) => /\.(?:explore|open(?:Stream)?Decoded)$/.test(command))
        .filter(({ when = kind }) => when.includes(kind))
        .map(({ command = '' }) => strings[command.replace('cloudhsm', 'command')]);
    assert.deepEqual(titlesIn('view/item/context', 'stream'), ['Open Stream Decoded']);
    for (const menu of ['editor/title', 'editor/context'])
      assert.deepEqual(titlesIn(menu, 'audit'), ['Open Log Decoded']);
    assert.ok(!hidden.some((command) => command?.endsWith('Decoded')));
  });

  it('are in the menu of several streams only if they act on all of them', () => {
    const offered = (menus['view/item/context'] ?? [])
      .filter(({ when = '' }) => when.includes('stream') && !when.includes('!listMultiSelection'))
      .filter(({ group = '' }) => !group.startsWith('inline'))
      .map(({ command = '' }) => command);
    assert.deepEqual(offered.sort(), [
      'cloudhsm.addFavourite',
      'cloudhsm.copyArn',
      'cloudhsm.copyName',
      'cloudhsm.downloadStream',
      'cloudhsm.openInConsole',
      'cloudhsm.openStream',
      'cloudhsm.openStreamDecoded',
      'cloudhsm.removeFavourite',
    ]);
  });

  it('stay in the menu of any other row, whatever is selected', () => {
    for (const { when = '' } of Object.values(menus).flat())
      if (when.includes('listMultiSelection')) assert.match(when, /viewItem =~ \/\^stream/);
  });

  it('include every command that a menu or key binding refers to', () => {
    const known = commands.map(({ command }) => command);
    for (const { command } of [...Object.values(menus).flat(), ...keybindings]) {
      assert.ok(command === undefined || known.includes(command), command);
    }
  });

  it('have their own key bindings for moving between events', () => {
    assert.equal(reading.length, 10);
    for (const command of reading) {
      assert.ok(
        keybindings.some((binding) => binding.command === command),
        command,
      );
    }
  });

  it('use no Ctrl+Alt shortcut that types a character with AltGr on Windows', () => {
    // With AltGr, which is Ctrl+Alt there: German, French, Polish, Spanish, Italian, Nordic, British.
    const typed = /[qem]|[acelnosxzu]|[aeiou]/;
    for (const { key = '', command } of keybindings) {
      const [, letter] = /^ctrl\+alt\+(?:shift\+)?([a-z])$/.exec(key) ?? [];
      if (letter !== undefined) assert.doesNotMatch(letter, typed, command);
    }
  });

  it('give Ctrl+Alt+W and Ctrl+Alt+R a function key on Windows, where some layouts type with them', () => {
    const typing = keybindings.filter(({ key = '' }) => /^ctrl\+alt\+(?:shift\+)?[wr]$/.test(key));
    assert.equal(typing.length, 5);
    for (const { command, when = '' } of typing) {
      // Menus and tooltips show a command's last binding.
      const shown = keybindings.findLast((binding) => binding.command === command);
      assert.match(shown?.win ?? '', /^ctrl\+(?:shift\+)?f[78]$/, command);
      assert.equal(shown?.when, when.replaceAll(' && !(isMac && findWidgetVisible)', ''), command);
    }
  });

  it('do not override the keys of Toggle Regex on a Mac or of Announce Cursor Position', () => {
    const conditions = new Map([
      ['ctrl+alt+r', ' && !(isMac && findWidgetVisible)'],
      ['ctrl+alt+shift+g', ' && (isMac || !accessibilityModeEnabled)'],
    ]);
    for (const { key = '', when = '', command } of keybindings) {
      const condition = conditions.get(key);
      if (condition !== undefined)
        assert.equal(when.split(condition).length, when.split('editorTextFocus').length, command);
    }
  });

  it('restrict each key binding to where its command can run', () => {
    for (const { command, when } of keybindings) {
      assert.match(
        when ?? '',
        /editorTextFocus && (?:editorLangId|resource|resourceScheme) |^activeCustomEditorId .* && !focusedView/,
        command,
      );
    }
  });
});

describe('the texts of the manifest', () => {
  it('name no option of the command line', () => {
    const naming = Object.values(strings).filter((text) => /(?<![\w-])--[a-z]/.test(text));
    assert.deepEqual(naming, []);
  });
});

describe('the walkthrough', () => {
  const steps = walkthroughs.flatMap((walkthrough) => walkthrough.steps);
  const known = commands.map(({ command }) => command);

  it('gives each step a text and a picture with alternative text', () => {
    assert.ok(steps.length > 0);
    for (const { title, description, media } of steps) {
      for (const key of [title, description, media.altText]) {
        assert.ok(strings[key.slice(1, -1)], key);
      }
      const images = typeof media.image === 'string' ? [media.image] : Object.values(media.image);
      for (const image of images) assert.ok(existsSync(image), image);
    }
  });

  it('uses only existing commands in its links and completion events', () => {
    for (const { description, completionEvents } of steps) {
      const links = (strings[description.slice(1, -1)] ?? '').matchAll(/\]\(command:([\w.]+)[?)]/g);
      const events = completionEvents.map((event) => event.replace('onCommand:', ''));
      for (const command of [...[...links].map(([, link = '']) => link), ...events]) {
        assert.ok(known.includes(command), command);
      }
    }
  });
});

describe('the JSON that is generated from the rules and labels', () => {
  for (const part of generatedParts()) {
    it(`is up to date in ${part.file}, at ${part.at.join('.')}`, () => {
      const written = part.at.reduce(
        (value, name) => (value as Record<string, unknown> | undefined)?.[name],
        json(part.file),
      );
      assert.deepEqual(written, part.value, 'Run `npm run generate`.');
    });
  }

  it('lets the setting accept other rule ids too', () => {
    const { properties = {}, additionalProperties } =
      configuration.properties['cloudhsm.check.rules'] ?? {};
    assert.deepEqual(additionalProperties, Object.values(properties)[0]);
  });
});
