import * as fromSlack from '../../src/from-slack';
import * as index from '../../src/index';
import * as sweep from '../../src/sweep';

/** The handlers of all of the app's entry files, for a sandbox that replaces some of them. */
export const handlers = { ...index, ...fromSlack, ...sweep };
