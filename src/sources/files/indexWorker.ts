/** The entry point of the threads that index an audit log. */
import { workerData } from 'node:worker_threads';
import { createAuditJob } from './partIndex';
import { runWorker, type WorkerTask } from './partJob';

runWorker(createAuditJob(), workerData as WorkerTask);
