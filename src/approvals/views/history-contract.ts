import type { TextWithPeople } from '../../base/shared/text/with-people';
import type { ApprovalView } from './contract';

/** What the front end receives for an approval's History. */

export type HistoryEntryView = {
  sequence: number;
  at: number;
  text: TextWithPeople;
  /** The entry is only for the export, because it tells a reader nothing new. */
  isTechnical?: boolean;
  /** The comment or reason that a person gave with the event. */
  remark?: string;
  /** The approved values of a work item, or the approved version of a page, with one line for each. */
  approved?: readonly TextWithPeople[];
  /** The correlation ID in the log, for administrators only. */
  correlation?: string;
};

/** A version of a definition. `opensIn` is where the viewer may read it: in Jira's settings, or in those of a space. */
export type RulesView = {
  id: string;
  name: string;
  version: number;
  opensIn?: 'settings' | { product: 'jira' | 'confluence'; key: string };
};

/** Oldest first. `next` is the start of the next page, if there is one. */
export type HistoryView = {
  /** Only on the first page. */
  rules?: RulesView;
  addresses?: ApprovalView['addresses'];
  entries: readonly HistoryEntryView[];
  next?: number;
  /** Whether and how people were told, oldest first. Only on the last page. */
  messages?: readonly { id: string; at: number; text: TextWithPeople }[];
  areMessagesCut?: boolean;
};
