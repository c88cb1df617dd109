/** The entry point of the threads that index an audit log. */
import { workerData } from 'node:worker_threads';
import { auditJob } from './partIndex';
import { work, type WorkerTask } from './partJob';

work(auditJob(), workerData as WorkerTask);
