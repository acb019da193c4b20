import type { AssignmentCommand } from '../../../../src/assignments/core/command';
import type { AccountId, Instant } from '../../../../src/base/shared/brand';
import type { Message } from './baton';
import { OFFICE_HOURS, workingTime } from './calendar';
import { ORDINARY_ACCEPT_MINUTES } from './setup';
import type { Site } from './site';

/**
 * Follows who has had their turn at ordinary work, and who has an offer. Like `Deeds`, it knows Jira, the settings, and
 * the messages, and nothing of Baton's assignment.
 */
export class Turns {
  /** Only the last rule has ever applied, and always automatically. */
  isOrdinary = true;
  /** The people who were asked, were chosen by name, or had the work. */
  readonly involved = new Set<AccountId>();
  readonly named = new Set<AccountId>();
  /** The people who declined their latest offer. */
  readonly declined = new Set<AccountId>();
  private offer: { readonly to: AccountId; readonly until: Instant } | undefined;
  private assignee: AccountId | undefined;
  private hasHadAssignee = false;
  private isSentToPool = false;
  private readonly site: Site;

  constructor(site: Site) {
    this.site = site;
  }

  /** Whether the work is open, has never had an assignee, and the rule says which pools are asked. */
  get isLeftToRule(): boolean {
    return this.isOrdinary && !this.hasHadAssignee && !this.isSentToPool && this.site.item.fields.status !== 'done';
  }

  /** Whether a person has an offer, and is there to answer it. One who was chosen by name may take their time. */
  get isWithSomeone(): boolean {
    const { offer, site } = this;
    if (offer === undefined || offer.until <= site.now || site.wasAway(offer.to, site.now)) return false;
    return this.named.has(offer.to) || (site.poolOf(offer.to) !== undefined && site.isAtWork(offer.to, site.now));
  }

  noteSite(): void {
    const { assignee, status } = this.site.item.fields;
    this.isOrdinary &&= this.site.isRoutedByLastRule;
    if (assignee !== this.assignee || status === 'done') this.offer = undefined;
    this.assignee = assignee;
    if (assignee === undefined) return;
    this.hasHadAssignee = true;
    this.involved.add(assignee);
    this.declined.delete(assignee);
  }

  noteCommand(command: AssignmentCommand): void {
    const { type, by } = command;
    if ('to' in command && command.to !== undefined) {
      this.named.add(command.to);
      this.involved.add(command.to);
    }
    if (type === 'reassign' && command.pool !== undefined) this.isSentToPool = true;
    if (type === 'route-again') this.isSentToPool = false;
    if ((type === 'decline' || type === 'reassign') && by === this.offer?.to) this.declined.add(by);
    if (type !== 'request') this.offer = undefined;
  }

  noteMessage({ kind, to, at }: Message): void {
    if (kind !== 'offer') return;
    const pool = this.named.has(to) ? undefined : this.site.poolOf(to);
    this.offer = { to, until: workingTime.after(pool ? pool.hours : OFFICE_HOURS, at, ORDINARY_ACCEPT_MINUTES) };
    this.involved.add(to);
    this.declined.delete(to);
  }
}
