/** The entry point of the threads that match the lines of a client log. */
import { workerData } from 'node:worker_threads';
import { LineMatcher } from '../../log/client/indexing/lineMatcher';
import type { ClientFileForm } from '../../log/client/indexing/rowTexts';
import { createClientJob } from './clientParts';
import { runWorker, type WorkerTask } from './partJob';

const task = workerData as WorkerTask<ClientFileForm>;
runWorker(createClientJob(new LineMatcher(task.setup)), task);
