import type { PrefixForm } from './linePrefix';
import { blanks, colours, isoTime, prefixPattern } from './prefixPattern';

/**
 * An S3 export task puts a time before each event. So do `aws logs tail --format short` and
 * `awslogs --no-group --no-stream`.
 * Source: CloudWatch Logs API reference, CreateExportTask; the emulation in getmoto/moto.
 */
export const exportPrefix: PrefixForm = {
  name: 's3-export',
  pattern: prefixPattern(
    `\\[?${colours}${isoTime}\\]?${blanks}(?:${isoTime}${blanks})?(?:\\((?<stream>[^)\\s]{1,512})\\)[ \\t]+)?`,
  ),
};
