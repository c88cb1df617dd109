import type { CommandFactory } from './context';

export const showLog: CommandFactory =
  ({ log }) =>
  () =>
    log.show();
