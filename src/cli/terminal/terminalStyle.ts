import type { TextStyle } from '../../answers/auditText/textStyle';
import { formatUtc } from '../../log/time/moments';
import type { Io } from '../io';
import { styled } from './colours';
import { formatLocalIso } from './localTime';
import { wrapParagraph } from './terminalText';

export function createTerminalStyle(io: Io, isLocal: boolean): TextStyle {
  return {
    clock: (usecs) =>
      (isLocal ? formatLocalIso(usecs, 0)?.replace('.', '') : undefined) ?? formatUtc(usecs),
    isLocal,
    width: io.width,
    styled: (look, text) => styled(io, look, text),
    wrap: (text, head, indent) => wrapParagraph(io, text, head, indent),
  };
}
