import assert from 'node:assert/strict';
import { HumanError } from '../../../../src/sources/humanError';
import type { TailState } from '../../../../src/sources/tail/tail';
import { describeLive } from '../../../../src/vscode/explorer/liveStatus';

const refused = new HumanError('The connection was refused.', 'retry', {
  summary: { cause: 'Network connection refused' },
});

function following(way: TailState['way'], trouble?: HumanError) {
  const tail = { way, trouble, reason: undefined, isSampled: false };
  return { isFollowing: true, error: undefined, loaded: { tail } };
}

describe('the status bar item of a hidden Live tab', () => {
  it('speaks of charges only while a billed session runs', () => {
    const tooltips = [
      describeLive('prod', 'on', following('live')),
      describeLive('prod', 'on', following('polling')),
      describeLive('prod', 'paused', following('polling')),
      describeLive('prod', 'on', following('live', refused)),
    ].map((status) => status!.tooltip.includes('charges'));
    assert.deepEqual(tooltips, [true, false, false, false]);
  });

  it('names the cause while requests fail, also for a paused or a restored tab', () => {
    for (const mode of ['on', 'paused', 'restored'] as const) {
      assert.deepEqual(describeLive('prod', mode, following('polling', refused)), {
        text: '$(warning) Live interrupted: prod · Network connection refused',
        tooltip: 'The connection was refused. Retrying; missed events will be fetched.',
        tone: 'warning',
      });
    }
  });

  it('stays when Live has given up', () => {
    assert.deepEqual(
      describeLive('prod', 'on', { isFollowing: false, error: refused, loaded: {} }),
      {
        text: '$(error) Live stopped: prod · Network connection refused',
        tooltip: 'The connection was refused.',
        tone: 'error',
      },
    );
  });

  it('names no cause once the log can be read again', () => {
    const status = describeLive('prod', 'on', { isFollowing: false, error: undefined, loaded: {} });
    assert.equal(status?.text, '$(warning) Live stopped: prod');
  });

  it('is absent for a restored tab that works', () => {
    assert.equal(describeLive('prod', 'restored', following('polling')), undefined);
  });
});
