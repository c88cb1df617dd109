import { users } from '../../../generators/sample/cast';
import { Steps, type ClusterHistory } from '../../../generators/sample/clusterHistory';
import { logTypes, opcodes, userTypes } from '../../../generators/sample/codes';
import { newerForm } from '../../../generators/sample/eventText';
import { seededRandom } from '../../../generators/sample/random';
import { RecordedHsm } from '../../../generators/sample/recordedHsm';
import { roundToUsecs, SampleCluster } from '../../../generators/sample/sampleCluster';
import { hsms } from './resources';

export const minuteMs = 60_000;
export const dayMs = 24 * 60 * minuteMs;

const application = { id: 3, name: 'orders_app', type: userTypes.cryptoUser };
const secondAdmin = { id: 4, name: 'oncall_admin', type: userTypes.cryptoOfficer };
const hsmOptions = { rebootCounter: 0x2a, form: newerForm, version: '2' };

/** What the users of the live cluster do. Times are Unix ms. */
export class Workload {
  readonly hsms = [
    new RecordedHsm(hsms[0].hsmId, { ...hsmOptions, partition: 0x05 }),
    new RecordedHsm(hsms[1].hsmId, { ...hsmOptions, partition: 0x09 }),
  ] as const;
  /** The counts behind the metrics, from the end of the setup on. */
  readonly history: ClusterHistory = {
    users: new Steps(4),
    tokenKeys: new Steps(1),
    sessionKeys: new Steps(0),
    clients: new Steps(0),
  };
  private readonly cluster = new SampleCluster(seededRandom(1));
  private nextKey = 524_300;

  /** Sets the cluster up within an hour of its creation. */
  constructor(created: number) {
    const after = (minutes: number) =>
      this.cluster.after(roundToUsecs(created + minutes * minuteMs), 5);
    this.activate(after(20));
    this.addSecondHsm(after(30));
    this.addUsersAndKey(after(45));
  }

  /** A job that starts within the minute, and logs something every 10 to 20 seconds. */
  work(minuteStartMs: number): void {
    const { cluster } = this;
    const key = this.nextKey++;
    const start = cluster.after(roundToUsecs(minuteStartMs), 16);
    const client = cluster.connect(start);
    client.login(application, start);
    const made = client.runOnKeys(cluster.after(start, 14), opcodes.generateKey, key);
    const used = client.runOnKeys(cluster.after(made, 15), opcodes.destroyObject, key);
    const end = client.logout(cluster.after(used, 15));
    countDuring(this.history.clients, start, end);
    countDuring(this.history.sessionKeys, made, used);
  }

  backUp(time: number): void {
    this.cluster.backUp(this.cluster.after(roundToUsecs(time), 5));
  }

  private activate(start: bigint): void {
    const { cluster } = this;
    const [first] = this.hsms;
    cluster.members = [first];
    cluster.runServiceCommand(first, start, opcodes.initToken);
    cluster.runServiceCommand(first, start + roundToUsecs(210), opcodes.createApplianceUser, {
      logType: logTypes.users,
      details: { kind: 'user', user: users.appliance },
    });
    cluster.runServiceCommand(first, start + roundToUsecs(340), opcodes.initDone);
    let now = cluster.after(start, 240);
    const client = cluster.connect(now);
    now = client.login(users.preOfficer, now);
    now = client.runOnUser(cluster.after(now, 20), opcodes.changePassword, users.preOfficer);
    client.logout(cluster.after(now, 5));
  }

  private addSecondHsm(start: bigint): void {
    const { cluster } = this;
    const [, second] = this.hsms;
    const backup = { logType: logTypes.backup };
    cluster.backUp(start);
    const restored = cluster.after(start, 480);
    cluster.runServiceCommand(second, restored, opcodes.restoreBegin, backup);
    cluster.runServiceCommand(second, cluster.after(restored, 20), opcodes.restoreEnd, backup);
    cluster.members = this.hsms;
  }

  private addUsersAndKey(start: bigint): void {
    const { cluster } = this;
    const admin = cluster.connect(start);
    let now = admin.login(users.admin, start);
    now = admin.runOnUser(cluster.after(now, 30), opcodes.createUser, application);
    now = admin.runOnUser(cluster.after(now, 30), opcodes.createOfficer, secondAdmin);
    now = cluster.after(admin.logout(cluster.after(now, 10)), 180);
    const owner = cluster.connect(now);
    now = owner.login(application, now);
    now = owner.makeTokenKey(cluster.after(now, 10), opcodes.generateKey, 262_150);
    owner.logout(cluster.after(now, 5));
  }
}

function countDuring(count: Steps, fromUsecs: bigint, toUsecs: bigint): void {
  count.add(Number(fromUsecs / 1000n), 1);
  count.add(Number(toUsecs / 1000n), -1);
}
