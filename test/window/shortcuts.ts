// Keys that differ on a Mac, as Playwright names them.
import { hasMacKeys } from '../host/browser';

export const modifier = hasMacKeys ? 'Meta' : 'Control';

export const shortcuts = {
  rawOrDecoded: `${modifier}+Alt+R`,
  runQuery: `${modifier}+Enter`,
  palette: `${modifier}+Shift+P`,
  closeTab: `${modifier}+W`,
  quickOpen: `${modifier}+P`,
  goToSymbol: `${modifier}+Shift+O`,
  goToEnd: hasMacKeys ? 'Meta+ArrowDown' : 'Control+End',
  problems: `${modifier}+Shift+M`,
  saveAs: `${modifier}+Shift+S`,
  scrollLineDown: hasMacKeys ? 'Control+PageDown' : 'Control+ArrowDown',
  scrollPageUp: hasMacKeys ? 'Meta+PageUp' : 'Alt+PageUp',
  selectAll: `${modifier}+A`,
  copy: `${modifier}+C`,
  // The browser pastes, with the keys of the real system.
  paste: 'ControlOrMeta+V',
} as const;
