import type { Container } from '../container';
import { jsonForms } from './jsonForms';
import { JsonRecords } from './jsonRecords';

/** One container per JSON form. They share an unwrapper, because a file can mix forms. */
export const jsonContainers: readonly Container[] = jsonForms.map(({ name }) => ({
  name,
  isText: false,
  recognises: ({ firstForm }) => firstForm === name,
  unwrap: (sink, options) => new JsonRecords(sink, options),
}));

/** JSON in no known form: truncated early, or not a log. */
export const otherJson: Container = {
  name: 'json',
  isText: false,
  recognises: ({ isJson }) => isJson,
  unwrap: (sink, options) => new JsonRecords(sink, options),
};
