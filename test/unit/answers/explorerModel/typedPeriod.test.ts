import assert from 'node:assert/strict';
import { TimeFormatter } from '../../../../src/answers/explorerModel/timeFormatter';
import {
  describePeriod,
  parseTypedPeriod,
} from '../../../../src/answers/explorerModel/typedPeriod';
import { searchOfTime } from '../../../../src/log/search/searchText';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { msToUsecs } from '../../../../src/log/time/units';

describe('a period that is typed in the explorer', () => {
  const nowMs = Date.parse('2026-04-17T23:30:00.250Z');
  const clock = clockOfNow(msToUsecs(nowMs));
  const formatIn = (zone?: string) =>
    new TimeFormatter({ nowMs: () => nowMs, locale: 'en-GB', zone });

  function searchOf(text: string, zone?: string): string | undefined {
    const period = parseTypedPeriod(text, clock, formatIn(zone));
    return period && searchOfTime(period);
  }

  it('is read in the time zone of the tab', () => {
    const text = '2026-03-12 03:00 to 04:00';
    assert.equal(searchOf(text), 'since:2026-03-12T03:00:00Z until:2026-03-12T04:00:00Z');
    for (const typed of [text, `${text} local`]) {
      assert.equal(
        searchOf(typed, 'Asia/Kolkata'),
        'since:2026-03-11T21:30:00Z until:2026-03-11T22:30:00Z',
      );
    }
  });

  it('keeps a zone that the text names', () => {
    assert.equal(
      searchOf('2026-03-12 03:00 to 04:00 UTC', 'America/New_York'),
      'since:2026-03-12T03:00:00Z until:2026-03-12T04:00:00Z',
    );
  });

  it('takes a day alone as that day, even when the clocks change', () => {
    assert.equal(
      searchOf('2026-03-29', 'Europe/Berlin'),
      'since:2026-03-28T23:00:00Z until:2026-03-29T22:00:00Z',
    );
    assert.equal(
      searchOf('yesterday', 'Europe/Berlin'),
      'since:2026-04-16T22:00:00Z until:2026-04-17T22:00:00Z',
    );
  });

  it('has no end after a single time or a duration', () => {
    assert.equal(searchOf('2026-03-12 03:00'), 'since:2026-03-12T03:00:00Z');
    assert.equal(searchOf('2h'), 'since:2026-04-17T21:30:00.25Z');
  });

  it('is rejected if it is no time, ends before it begins, or is out of range', () => {
    const texts = ['', 'soon', '2026-03-12 to 2026-03-10', '1960-01-01', '9999999999999d'];
    for (const text of texts) assert.equal(searchOf(text, 'Europe/Berlin'), undefined, text);
  });

  it('is described with its zone', () => {
    const format = formatIn('Europe/Berlin');
    const describeTyped = (text: string) =>
      describePeriod(parseTypedPeriod(text, clock, format)!, format);
    assert.equal(
      describeTyped('12 March 03:00 to 04:00'),
      'From 12 March 2026, 03:00:00 UTC+01:00 to 12 March 2026, 04:00:00 UTC+01:00',
    );
    assert.equal(describeTyped('1 April 03:00'), 'Since 1 April 2026, 03:00:00 UTC+02:00');
  });
});
