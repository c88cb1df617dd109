import * as l10n from '@vscode/l10n';
import { fromBase64 } from './text/base64';

/** The part of the WebAssembly API used here. Node and browser typings differ. */
interface Engine {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports?: object) => { readonly exports: unknown };
}

/** No log can be read, so it is not the fault of any one file. */
export class MissingWebAssembly extends Error {}

function engine(): Engine {
  const { WebAssembly } = globalThis as unknown as { readonly WebAssembly?: Engine };
  if (WebAssembly !== undefined) return WebAssembly;
  throw new MissingWebAssembly(
    l10n.t(
      'reading logs needs WebAssembly, which is turned off in this Node.js. Run it without --jitless, and check NODE_OPTIONS.',
    ),
  );
}

/**
 * Compiles a program from assembly/ in about 1 ms.
 * @param binary base64
 */
export function compileWasm(binary: string): object {
  return new (engine().Module)(fromBase64(binary));
}

/**
 * Instantiates a compiled module and returns its exports. Electron has address space for only about 120 instances,
 * among all extensions, so never create one for each file, stream or tab.
 */
export function instantiateWasm(module: object, imports?: object): unknown {
  return new (engine().Instance)(module, imports).exports;
}
