import assert from 'node:assert/strict';
import { plainNote, warningNote } from '../../../../src/answers/explorerModel/pageNotes';
import type { PageNote, RichText } from '../../../../src/answers/explorerModel/viewModel';
import { formatMeaning, SpokenStatus } from '../../../../src/webview/explorer/spokenStatus';

describe('the status that a screen reader announces', () => {
  const cost = { ...plainNote('AWS charges for each minute.'), isAboutLive: true };
  let spoken: SpokenStatus;
  beforeEach(() => {
    spoken = new SpokenStatus();
    spoken.take({ answers: ['9 events'], notes: [] }, false);
  });
  const takeLive = (count: string, ...notes: readonly PageNote[]): string =>
    spoken.take({ answers: [count], notes }, true);

  it('is said whole whenever it changes, while Live is off', () => {
    const status = { answers: ['9 events'], notes: [plainNote('None missing')] };
    assert.equal(spoken.take(status, false), '9 events. None missing.');
    assert.equal(spoken.take(status, false), '');
  });

  it('has no growing count in Live, and each note once', () => {
    assert.equal(
      takeLive('10 events', cost, warningNote('999 late')),
      'AWS charges for each minute. 999 late.',
    );
    assert.equal(takeLive('11 events', warningNote('1,000 late')), '');
    assert.equal(takeLive('12 events', cost), '');
  });

  it('answers a search in Live with its count and its caveats', () => {
    const notes = [cost, plainNote('Not fully read')];
    takeLive('10 events', ...notes);
    spoken.expectAnswer();
    assert.equal(takeLive('3 of 10 events', ...notes), '3 of 10 events. Not fully read.');
    assert.equal(takeLive('4 of 11 events', ...notes), '');
  });

  it('gives in Live the answer that it has waited for', () => {
    spoken.expectAnswer();
    const answers = [
      'Waiting for CloudTrail…',
      'Waiting for CloudTrail…',
      '2 incidents',
      '3 incidents',
    ];
    assert.deepEqual(
      answers.map((answer) => takeLive(answer)),
      ['Waiting for CloudTrail…', '', '2 incidents.', ''],
    );
  });

  it('has each later wait in Live, and the answer after it', () => {
    const wait = plainNote('Reading again…');
    for (let reload = 0; reload < 2; reload++) {
      assert.equal(takeLive('Waiting…', wait), 'Waiting… Reading again…');
      assert.equal(takeLive('No open incidents'), 'No open incidents.');
    }
    const said = [[wait], [wait], [], [wait]].map((notes) => takeLive('2 incidents', ...notes));
    assert.deepEqual(said, ['Reading again…', '', '', 'Reading again…']);
  });

  it('has a later gap, but not the same one after a replay', () => {
    const gap = { ...warningNote('2 missing'), isBrief: true };
    const none = { ...plainNote('None missing'), isBrief: true };
    const said = [[gap], [], [gap], [none], [gap]].map((notes) => takeLive('9 events', ...notes));
    assert.deepEqual(said, ['2 missing.', '', '', 'None missing.', '2 missing.']);
    assert.equal(
      takeLive('9 events', { ...warningNote('50 missing'), isBrief: true }),
      '50 missing.',
    );
  });

  it('has a note again if it returns under another search', () => {
    const note = plainNote('Another stream has 1 matching event.');
    takeLive('0 events', note);
    spoken.expectAnswer();
    takeLive('0 events');
    assert.equal(takeLive('0 events', note), 'Another stream has 1 matching event.');
  });

  it('has an error of Live again if it returns', () => {
    const error = warningNote('AWS does not answer.');
    const said = [[error], [error], [], [error]].map((notes) => takeLive('9 events', ...notes));
    assert.deepEqual(said, ['AWS does not answer.', '', '', 'AWS does not answer.']);
  });
});

describe('the meaning of an event that a screen reader says', () => {
  const name = { text: 'app', look: 'inferred' } as const;
  const say = (value: RichText): string =>
    formatMeaning({ title: 'Key', paragraphs: [], facts: [{ label: 'Who', value }] }, '(inferred)');

  it('says once that a user is inferred, with or without an explanation', () => {
    assert.equal(say([name]), 'Key. Who: app (inferred).');
    assert.equal(
      say([name, { text: ', inferred from the login' }]),
      'Key. Who: app, inferred from the login.',
    );
  });
});
