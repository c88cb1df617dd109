import assert from 'node:assert/strict';
import { indexAffixedText, isAffixedText } from '../../../../src/answers/input/affixedDocument';
import { toRecordLog } from '../../../../src/answers/input/namedLog';
import { isRawLogText } from '../../../../src/answers/input/textKind';
import { atOnce } from '../../../../src/log/collections/slices';
import { detectChangedLog } from '../../../../src/log/containers/changedForm';
import { FormerNames } from '../../../../src/log/search/formerNames';
import { contentStart } from '../../../../src/log/syntax/fieldLine';
import { summariseStrayText } from '../../../../src/log/table/strayRanges';
import {
  type AffixedForm,
  consoleHeadings,
  scriptPrefixes,
  streamColumns,
  taggedForm,
  writeAffixed,
} from '../../../fixtures/affixedForms';
import { readBytes } from '../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../fixtures/containers/storedEvents';

/** Enough for several steps. */
const events = sampleEvents(1, 150)
  .filter(({ message }) => message.startsWith('Time'))
  .map(({ stream, message }) => ({ hsm: stream, text: message.trim() }));

const withoutKnownPrefix = (text: string): string =>
  text.slice(contentStart(text, 0, text.length)).trimEnd();

describe('an open document whose events have affixes', () => {
  for (const [name, form] of Object.entries<AffixedForm>({ ...scriptPrefixes, ...streamColumns })) {
    it(`has the command line’s events and HSMs, in place, in the form ${name}`, () => {
      const text = consoleHeadings + writeAffixed(events, form);
      assert.ok(isAffixedText(text) && isRawLogText(text));
      const log = atOnce(indexAffixedText(text, '/export.txt'));
      assert.deepEqual(
        Array.from({ length: log.length }, (_, row) => [
          withoutKnownPrefix(log.eventText(row)),
          log.table.stream(row),
          log.table.line(row) + 1,
        ]),
        readBytes(text).records.map(({ message, stream, source }) => [
          message,
          stream,
          source?.line,
        ]),
      );
      assert.equal(log.length, events.length);
      assert.equal(log.text, text);
      assert.equal(log.content.length, text.length);
      assert.equal(detectChangedLog(log), undefined);
      assert.equal(atOnce(summariseStrayText(log)), undefined);
    });
  }

  it('takes a fixed word for its HSM only if its name has no id', () => {
    const hsm = events[0]?.hsm;
    const own = events.filter((one) => one.hsm === hsm);
    const streamIn = (path: string) =>
      atOnce(indexAffixedText(writeAffixed(own, taggedForm), path)).table.stream(0);
    assert.deepEqual([streamIn('/export.txt'), streamIn(`/${hsm}.log`)], ['prod', undefined]);
  });

  it('keeps the word that reviews of earlier versions know its HSM by', () => {
    const log = atOnce(indexAffixedText(writeAffixed(events, scriptPrefixes.level), '/export.txt'));
    const names = new FormerNames([toRecordLog({ log, name: 'export.txt' }, 0)]);
    assert.deepEqual(names.of('export.txt'), ['INFO']);
  });

  it('has stray text where one event has more before it', () => {
    const text = writeAffixed(
      events,
      (event, at) => (at === 9 ? 'by bob: ' : '') + scriptPrefixes.epoch(event),
    );
    const log = atOnce(indexAffixedText(text, '/export.txt'));
    assert.equal(atOnce(summariseStrayText(log))?.places, 1);
  });
});
