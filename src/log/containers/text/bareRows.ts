import { msToUsecs } from '../../time/units';
import type { Container } from '../container';
import { insightsTime } from '../fields/recordOrigin';
import { RecordReader } from '../records/recordReader';

const timestamps = new RegExp(String.raw`${insightsTime}(?!\d)`, 'g');
const timeColumn = /["']@timestamp["']|(?:^|[,;\t]|\| *)@timestamp *(?:[,;\t|]|$)/m;
/** The rows name an HSM's stream or group, or have nothing but their time. */
const ofHsms =
  /\bhsm-[a-z\d]{11}|\/aws\/cloudhsm\/cluster-|^@timestamp\r?\n|\[\s*\{[^{]{1,64}"@timestamp"[^{]{1,200}\{[^{]{1,64}"@ptr"/;

/** The result of a Logs Insights query without `@message`, in any form. Only its times are read. */
export const bareRows: Container = {
  name: 'bare-rows',
  isText: false,
  recognises: ({ text }) =>
    timeColumn.test(text) &&
    ofHsms.test(text) &&
    text.search(timestamps) >= 0 &&
    !/message|usecs/i.test(text.replace(/filter .*/g, '')),
  unwrap: (sink, options) => new BareRows(sink, options),
};

class BareRows extends RecordReader {
  /** A query returns at most 100,000 rows, which are read at once. */
  protected override readonly maxRecordLength = 64 << 20;

  protected override read(ended: boolean): number {
    if (!ended) return 0;
    const { text } = this.window;
    const printed = (text.match(timestamps) ?? []).sort();
    const usecsAt = (at: number): number => msToUsecs(Date.parse(`${printed.at(at)}Z`));
    const total = printed.length / (text.includes('@ingestionTime') ? 2 : 1);
    const hsms = [...new Set(text.match(/\bhsm-[a-z\d]{11,17}/g))];
    this.sink.page?.({ total, hsms, times: { firstUsecs: usecsAt(0), lastUsecs: usecsAt(-1) } });
    // Another query's events may have been appended.
    if (text.includes('usecs:')) this.reportDamage('lines', 0, text.length);
    this.sink.note({ kind: 'blank', bytes: text.length });
    return text.length;
  }
}
