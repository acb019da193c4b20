// The lines of the tally for the days that have a site of their own, and do their own counting.

export const SHARE_KINDS = [
  ['start that waited for the site’s share', 5],
  ['routing that waited for the site’s share', 2],
  ['single change during a bulk change', 1],
] as const;
export const START_KINDS = [
  ['start whose event was prompt', 20],
  ['start whose event was repeated', 1],
  ['start whose event was late', 4],
  ['start whose event was lost', 1],
  ['request while a start was due', 1],
  ['start that stopped being due', 2],
  ['amount that was entered after the label', 2],
  ['two labels at once on an older page', 2],
  ['refused start while Slack fails', 1],
  ['question of a script about edited content', 5],
  ['question of a script while a start is due', 1],
  ['script that was told to ask again', 3],
  ['lost edit of an approved page', 3],
] as const;
export const EXISTING_KINDS = [
  ['existing page that was skipped', 2],
  ['existing page that waited for the quota', 1],
  ['fault during a run over existing pages', 1],
  ['death during a run over existing pages', 1],
] as const;
export const UNSEEN_KINDS = [
  ['approved page that was restricted', 4],
  ['restricted page that was rewritten', 2],
  ['list of pages that Baton can’t check', 1],
  ['leaver’s address that a customer typed', 2],
  ['deleted account among the approvers', 2],
] as const;
export const DESK_KINDS = [
  ['request in the portal', 3],
  ['decision of an outsider in Slack', 2],
  ['decision of an outsider by link', 1],
  ['decision of a person who isn’t entitled', 1],
  ['click of an outsider on a stale message', 1],
  ['removed text that an outsider had read', 1],
  ['undo by an outsider', 1],
  ['changed manager', 2],
  ['edited address', 2],
  ['request that was closed to outsiders', 2],
  ['seat of a manager that was reassigned', 1],
  ['outcome that a customer heard', 2],
  ['reason that a customer read', 1],
  ['comment that was kept from a customer', 2],
  ['fault in a service desk', 5],
  ['death in a service desk', 1],
] as const;
export const VALUE_KINDS = [
  ['order with a renamed option', 1],
  ['order whose condition names no value', 1],
  ['approved order whose option was deleted', 1],
  ['bug with a renamed component', 1],
  ['notice of a value that Jira doesn’t have', 1],
] as const;
export const QUESTION_KINDS = [
  ['question of a colleague in Slack', 3],
  ['question of a colleague in the panel', 3],
  ['question of a delegate', 1],
  ['question about a request in a channel', 2],
  ['question beside an outsider', 2],
  ['answer to a colleague', 4],
  ['deadline with a colleague’s open question', 2],
  ['silence that approved after the answers', 1],
] as const;
export const NEWS_KINDS = [
  ['news for a person', 20],
  ['news in a channel', 10],
  ['news that was kept from a reader without access', 10],
  ['approval that didn’t hold long enough to be news', 6],
  ['news that stopped being true', 6],
  ['undone outcome in a page’s comment', 2],
] as const;
export const OUTAGE_KINDS = [
  ['long outage of Jira', 2],
  ['long outage of Confluence', 2],
  ['long outage of Slack', 2],
  ['long outage of the email service', 1],
  ['long outage of the store', 2],
  ['long outage in which a service refuses', 6],
  ['long outage in which a service hangs', 2],
  ['long outage in which a service is slow', 1],
  ['long outage on a site without an email service', 4],
  ['approval’s message that waited for an outage', 20],
  ['offer that waited for an outage', 5],
  ['digest that waited for an outage', 3],
  ['message that an outage made needless', 10],
  ['message whose every route was down', 1],
  ['alert about a long outage', 2],
] as const;
export const OBSTACLE_KINDS = [
  ['property that was refused', 14],
  ['field that was refused', 4],
  ['outcome’s comment that was refused', 15],
  ['action that was refused', 80],
  ['assignee that was refused', 5],
  ['mark that wrongly said approved', 12],
  ['refused mark that came without help', 12],
  ['refusal that was told in Slack', 85],
  ['refusal that was told by email', 15],
  ['refused action that was left undone', 15],
  ['refused action that was tried again', 15],
  ['refused action that was made by hand', 9],
  ['failed action whose approval was requested again', 15],
  ['failed action whose next request was approved', 15],
  ['archive that came and went', 15],
] as const;
export const PAGING_KINDS = [
  ['unanswered incident that reached the lead', 30],
  ['incident whose paging ran down', 2],
  ['incident that lost its yes', 15],
  ['yes from a fallback pool', 2],
  ['hour in which an incident had a yes', 10],
  ['hour in which an incident wasn’t urgent', 10],
  ['act on an incident through Slack', 15],
  ['act on an incident through the panel', 15],
  ['act on an incident through the web API', 8],
  ['lost event about an incident', 10],
  ['late event about an incident', 10],
  ['doubled event about an incident', 10],
  ['doubled task about an incident', 20],
  ['fault while an incident is paged', 10],
] as const;
export const WEEK_KINDS = [
  ['message that waited in a week without faults', 100],
  ['message that waited while its reader’s clocks changed', 5],
  ['reminder that a newer one replaced while it waited', 10],
  ['reminder that couldn’t wait for working hours', 30],
] as const;
