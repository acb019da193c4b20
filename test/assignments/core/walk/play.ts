import type { AssignmentCommand } from '../../../../src/assignments/core/command';
import type { WorkItemEvent } from '../../../../src/assignments/events/event';
import { type AccountId, toAccountId } from '../../../../src/base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../../../src/base/shared/durations';
import { NEVER } from '../../../../src/base/time/instant';
import { Baton, type Message } from './baton';
import { describeTime, MONDAY } from './calendar';
import { Deeds } from './deeds';
import type { Fields } from './jira-item';
import { findNeedlessWait, findWrongPerson } from './pool-promises';
import { findLostYes, findNeedlessPage, findSilence } from './promises';
import { STAFF } from './setup';
import { Site } from './site';
import { type CommandStep, type EditStep, type PoolStep, STARTS, type Step, type Story, type Who } from './steps';
import { Turns } from './turns';

/** Long enough for paging to run down, and for the next morning or hand-over to show whether it restarts. */
const LAST_WAIT_MINUTES = 58 * 60;
const STEP_MS = 1_000;
const REPORTER = toAccountId('Eva');

/** Plays a story. If a promise breaks, it throws an error that tells the story up to then. */
export async function play(story: Story): Promise<void> {
  const player = new Player(story);
  try {
    await player.create(story);
    for (const step of story.steps) await player.take(step);
    await player.take({ type: 'wait', minutes: LAST_WAIT_MINUTES });
  } catch (cause) {
    const problem = cause instanceof Error ? cause.message : String(cause);
    throw new Error([problem, `Setup: ${listOf(story.setup)}`, ...player.tell()].join('\n'), { cause });
  }
}

function fail(problem: string | undefined): void {
  if (problem !== undefined) throw new Error(problem);
}

const listOf = (values: object): string =>
  Object.entries(values)
    .flatMap(([name, value]) => (value === undefined || String(value) === '' ? [] : `${name} ${value}`))
    .join(', ');

class Player {
  private readonly site: Site;
  private readonly deeds: Deeds;
  private readonly turns: Turns;
  private readonly baton: Baton;
  private readonly unchecked: Message[] = [];
  private readonly lines: { at: number; text: string }[] = [];

  constructor({ setup, start }: Story) {
    this.site = new Site(setup, MONDAY + STARTS[start] * MINUTE_MS);
    this.deeds = new Deeds(this.site);
    this.turns = new Turns(this.site);
    this.baton = new Baton(this.site, (message) => this.unchecked.push(message));
  }

  tell(): readonly string[] {
    return this.lines.map(({ at, text }) => `${describeTime(at)}  ${text}`);
  }

  async create({ priority, assignee: name, before: preparations = [] }: Story): Promise<void> {
    for (const step of preparations) if (step.type !== 'wait') await this.act(step);
    const before = this.site.item.fields;
    const fields: Fields = { priority, status: 'to do', assignee: name && toAccountId(name) };
    this.note(`${REPORTER} creates ${priority} work for ${name ?? 'no one'}`);
    await this.report(this.site.item.create(REPORTER, fields));
    this.deeds.noteEdit(REPORTER, before, fields);
    this.check();
  }

  async take(step: Step): Promise<void> {
    await this.wait(step.type === 'wait' ? step.minutes * MINUTE_MS : STEP_MS);
    if (step.type === 'wait') return;
    await this.act(step);
    this.check();
  }

  private async act(step: Exclude<Step, { type: 'wait' }>): Promise<void> {
    const { site } = this;
    switch (step.type) {
      case 'edit':
        return this.edit(step);
      case 'go-away': {
        const person = this.find(step.who);
        const from = site.now + (step.inMinutes ?? 0) * MINUTE_MS;
        site.goAway(person, { from, until: from + step.hours * HOUR_MS });
        return this.changeAbsence(person, `${person} is away from ${describeTime(from)} for ${step.hours} hours`);
      }
      case 'come-back': {
        const person = this.find(step.who);
        site.comeBack(person);
        return this.changeAbsence(person, `${person} is back`);
      }
      case 'join':
      case 'leave':
      case 'fill-up':
      case 'get-room':
        return this.changePeople(step);
      case 'publish':
        site.publish(step.change);
        return this.changeSettings(`The rules are published with: ${listOf(step.change) || 'no change'}`);
      case 'switch':
        site.setSwitch(step.what, step.position);
        return this.changeSettings(`The switch of ${step.what} is set to ${step.position}`);
      default:
        return this.command(step);
    }
  }

  private async wait(ms: number): Promise<void> {
    const { site, baton, deeds } = this;
    const until = site.now + ms;
    while (site.now < until) {
      // The router may sleep through a moment at which someone could take the work.
      const changesAt = this.turns.isLeftToRule ? site.nextChangeAfter(site.now) : NEVER;
      site.now = Math.min(baton.dueAt, changesAt, until);
      // What the router sends now doesn't make up for a silence until now.
      deeds.noteTime();
      fail(findSilence(site, deeds));
      await baton.settle();
      this.check();
    }
  }

  private async command({ type, by: who, to, pool }: CommandStep): Promise<void> {
    const { deeds, site } = this;
    const by = this.find(who);
    const choice = { to: to && this.find(to), pool };
    // The button of a person's latest offer, which is stricter than the one in Jira.
    const round = type === 'accept' ? deeds.lastOfferTo(by)?.round : undefined;
    const command = { type, by, round, ...choice, reason: 'Busy', mayAssign: true } as AssignmentCommand;
    const before = site.item.fields;
    const wasAsked = deeds.isAsked(by);
    const refusal = await this.baton.handleCommand(command);
    this.note(`${by} selects ${`${type} ${listOf(choice)}`.trim()}${refusal ? ` (refused: ${refusal})` : ''}`);
    if (type === 'accept' && wasAsked && refusal) fail(`${by} was asked, but can't accept.`);
    await this.baton.settle();
    if (refusal !== undefined) return;
    deeds.lastDeedAt = site.now;
    deeds.noteCommand(command, before);
    this.turns.noteCommand(command);
  }

  private async edit({ type, by: who, assignee, ...others }: EditStep): Promise<void> {
    const { deeds, site } = this;
    const by = this.find(who);
    const person = assignee === 'themselves' ? who : assignee;
    const patch: Partial<Fields> = person
      ? { ...others, assignee: person === 'no one' ? undefined : this.find(person) }
      : others;
    const before = site.item.fields;
    const wasAsked = deeds.isAsked(by);
    const event = site.item.edit(by, patch, site.now);
    if (event === undefined) return;
    this.note(`${by} sets ${listOf({ ...patch, assignee: person && (patch.assignee ?? person) })} in Jira`);
    await this.report(event);
    deeds.lastDeedAt = site.now;
    deeds.noteEdit(by, before, patch);
    const isStart = patch.status !== before.status && (patch.status === 'in progress' || patch.status === 'waiting');
    if (wasAsked && isStart && !person && site.item.fields.assignee !== by)
      fail(`${by} was asked and started the work, but isn't the assignee.`);
  }

  private async report(event: WorkItemEvent): Promise<void> {
    await this.baton.handleEvent(event);
    await this.baton.settle();
  }

  private async changeAbsence(person: AccountId, text: string): Promise<void> {
    this.note(text);
    await this.baton.reviewPerson(person);
    await this.baton.settle();
    this.deeds.lastDeedAt = this.site.now;
    this.deeds.noteTime();
  }

  private async changePeople({ type, who }: PoolStep): Promise<void> {
    const { site, baton } = this;
    const people = who === 'Incidents' || who === 'Support' ? STAFF[who] : [this.find(who)];
    this.note(`${people.join(', ')}: ${type}`);
    if (type === 'join' || type === 'leave') {
      for (const person of people) site.setMember(person, type === 'join');
      await baton.reviewSettings();
    } else {
      for (const person of people) {
        site.full[type === 'fill-up' ? 'add' : 'delete'](person);
        await baton.reviewLoad(person);
      }
    }
    await baton.settle();
    this.deeds.lastDeedAt = site.now;
  }

  private async changeSettings(text: string): Promise<void> {
    this.note(text);
    await this.baton.reviewSettings();
    await this.baton.settle();
    this.deeds.lastDeedAt = this.site.now;
    this.deeds.noteSettings();
  }

  private check(): void {
    const { site, deeds, turns } = this;
    turns.noteSite();
    for (const message of this.unchecked.splice(0)) {
      this.note(`  ${message.to} gets a message: ${message.kind}`);
      fail(findNeedlessPage(site, deeds, message));
      fail(findWrongPerson(site, turns, message));
      deeds.messages.push(message);
      turns.noteMessage(message);
    }
    fail(findLostYes(site, deeds));
    fail(findNeedlessWait(site, turns, deeds));
  }

  /** Ana stands in for a role that no one has. */
  private find(who: Who): AccountId {
    const offers = this.deeds.messages.filter(({ kind }) => kind === 'offer');
    const byRole: Partial<Record<Who, AccountId>> = {
      'the assignee': this.site.item.fields.assignee,
      'the person asked first': offers[0]?.to,
      'the person asked last': offers.at(-1)?.to,
    };
    return who in byRole ? (byRole[who] ?? toAccountId('Ana')) : toAccountId(who);
  }

  private note(text: string): void {
    this.lines.push({ at: this.site.now, text });
  }
}
