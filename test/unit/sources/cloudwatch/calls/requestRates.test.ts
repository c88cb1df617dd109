import assert from 'node:assert/strict';
import { RequestRates } from '../../../../../src/sources/cloudwatch/calls/requestRates';
import { systemClock } from '../../../../../src/sources/clock';

const account = '111122223333';
const region = 'eu-central-1';

describe('request rates', () => {
  const rates = () => new RequestRates(systemClock);

  it('are shared by connections with the same profile and region, per operation', () => {
    const all = rates();
    const one = all.for({ region, profile: 'auditor' });
    const other = all.for({ region, profile: 'auditor' });
    assert.equal(one.of('GetLogEvents'), other.of('GetLogEvents'));
    assert.notEqual(one.of('GetLogEvents'), one.of('FilterLogEvents'));
  });

  for (const [what, parts] of [
    ['region', { region: 'eu-west-1', profile: 'auditor' }],
    ['endpoint', { region, profile: 'auditor', endpoint: 'http://127.0.0.1:4566' }],
  ] as const) {
    it(`are separate for another ${what}, even within one account`, () => {
      const all = rates();
      const one = all.for({ region, profile: 'auditor' });
      const other = all.for(parts);
      for (const each of [one, other]) each.learnAccount(account);
      assert.notEqual(one.of('GetLogEvents'), other.of('GetLogEvents'));
    });
  }

  it('become shared by the profiles of one account once that is known', () => {
    const all = rates();
    const one = all.for({ region, profile: 'auditor' });
    const other = all.for({ region, profile: 'admin' });
    const learnedRate = one.of('GetLogEvents');
    assert.notEqual(learnedRate, other.of('GetLogEvents'));
    one.learnAccount(account);
    other.learnAccount(account);
    assert.equal(one.of('GetLogEvents'), learnedRate, 'what was found out is kept');
    assert.equal(other.of('GetLogEvents'), learnedRate);
    assert.equal(one.of('FilterLogEvents'), other.of('FilterLogEvents'));
  });

  it('share their request spacing across the connections of an account', () => {
    const all = rates();
    const one = all.for({ region, profile: 'auditor' });
    const other = all.for({ region, profile: 'admin' });
    const spacing = one.spacing('LookupEvents', 500);
    assert.notEqual(other.spacing('LookupEvents', 500), spacing);
    for (const each of [one, other]) each.learnAccount(account);
    assert.equal(one.spacing('LookupEvents', 500), spacing);
    assert.equal(other.spacing('LookupEvents', 500), spacing);
  });

  it('are separate for profiles of different accounts', () => {
    const all = rates();
    const one = all.for({ region, profile: 'auditor' });
    const other = all.for({ region, profile: 'admin' });
    one.learnAccount(account);
    other.learnAccount('444455556666');
    assert.notEqual(one.of('GetLogEvents'), other.of('GetLogEvents'));
  });

  it('start at a fraction of the region’s quota, or at a default if that is unknown', () => {
    const initialRate = (operation: string, of: string) =>
      rates().for({ region: of }).of(operation).perSecond;

    assert.deepEqual(
      ['us-east-1', 'eu-central-1', 'ap-south-1'].map((of) => initialRate('GetLogEvents', of)),
      [20, 8, 20],
    );
    assert.deepEqual(
      ['us-east-1', 'eu-central-1', 'ap-south-1'].map((of) => initialRate('FilterLogEvents', of)),
      [20, 4, 8],
    );
    assert.equal(
      initialRate('DescribeLogGroups', 'us-east-1'),
      initialRate('DescribeLogGroups', region),
    );
  });
});
