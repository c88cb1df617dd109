import { SampleSource } from '../../../src/sources/sample/sampleSource';
import { fillWithSample } from '../../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { until } from '../../host/until';
import { rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';

const stream = 'hsm-c2pmvg5lsoa';

describe('the tree of clusters while it reloads', () => {
  let endpoint: Endpoint;

  before(async () => {
    endpoint = await startEndpoint();
    await fillWithSample(endpoint, new SampleSource());
  });
  after(() => endpoint.stop());

  const window = useWindow(() => ({
    settings: {
      'cloudhsm.showSample': false,
      'cloudhsm.connections': [{ name: 'slow', region: 'us-east-1', endpoint: endpoint.url }],
    },
  }));

  it('still runs a context menu command on the right stream', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('slow');
    await window().expandTreeRow('cluster-sampledemo2');
    const listings = () =>
      endpoint.requests.filter(({ operation }) => operation === 'DescribeLogGroups').length;
    const before = listings();
    endpoint.faults.add(
      { kind: 'latency', milliseconds: 5000 },
      { operation: 'DescribeLogGroups' },
    );
    await window().runCommand('CloudHSM: Refresh');
    await until('the clusters are listed again', () => listings() > before);
    await rowMenu(window(), stream, 'Open Stream as Raw Text');
    await window().waitForEditor(stream);
  });
});
