import type { ScheduleCommand, ScheduleRefusal, WorkingHours } from '../../../../src/assignments/core/on-call/command';
import { decideScheduleCommand, emptySchedule } from '../../../../src/assignments/core/on-call/decide';
import { type Rota, toRota } from '../../../../src/assignments/core/on-call/rotation';
import {
  type RotationInput,
  rotationDraft,
  type Schedule,
  type ScheduleNotice,
  type TimeSpan,
} from '../../../../src/assignments/schema/schedule-schema';
import { type AccountId, type Instant, toAccountId } from '../../../../src/base/shared/brand';
import { loadZones } from '../../../../src/base/time/zone';

export const zones = await loadZones();

export const [LEAD, IDA, JON, KIM, LEO] = [
  toAccountId('lead'),
  toAccountId('ida'),
  toAccountId('jon'),
  toAccountId('kim'),
  toAccountId('leo'),
];

/** Times without an offset are in UTC. */
export const time = (text: string): Instant => Date.parse(/T[\d:]+$/.test(text) ? `${text}Z` : text);
export const span = (from: string, until: string): TimeSpan => ({ from: time(from), until: time(until) });

export type LayerInput = RotationInput['layers'][number];

/** Ida is on call for the week starting Monday, February 1, 2027, followed by Jon and then Kim. */
export const layer = (more: Partial<LayerInput> = {}): LayerInput => ({
  people: [IDA, JON, KIM],
  start: '2027-02-01',
  handOver: '00:00',
  ...more,
});

/** A schedule with its clock and its people, changed only through commands. */
export class GivenSchedule {
  state: Schedule = emptySchedule('pool-1');
  sequence = 0;
  /** The notices that the last command added. */
  notices: readonly ScheduleNotice[] = [];
  readonly members = new Set([LEAD, IDA, JON, KIM, LEO]);
  readonly absences = new Map<AccountId, readonly TimeSpan[]>();
  /** Without them, no one is reminded of a shift. */
  hours?: WorkingHours;
  now = time('2027-02-02T12:00');

  constructor(layers: readonly LayerInput[] = [layer()], more: Partial<RotationInput> = {}) {
    this.save(layers, more);
  }

  run(command: ScheduleCommand): ScheduleRefusal | undefined {
    const crew = { lead: LEAD, members: this.members, absences: this.absences };
    const decided = decideScheduleCommand(this.state, command, {
      at: this.now,
      sequence: this.sequence + 1,
      zones,
      crew,
      hours: this.hours,
    });
    if (!decided.ok) return decided.error;
    this.state = decided.value.next;
    this.notices = this.state.notices.filter(({ id }) => id > this.sequence);
    this.sequence += decided.value.events.length;
    return undefined;
  }

  save(
    layers: readonly LayerInput[],
    more: Partial<RotationInput> = {},
    revision?: number,
  ): ScheduleRefusal | undefined {
    return this.run({
      type: 'save',
      by: LEAD,
      revision,
      rotation: rotationDraft.parse({ timeZone: 'UTC', layers, ...more }),
    });
  }

  override(person: AccountId, from: string, until: string): ScheduleRefusal | undefined {
    return this.run({ type: 'override', by: LEAD, shift: { ...span(from, until), person } });
  }

  /** Returns the notices with their recipients. */
  review(at: string): readonly string[] {
    this.now = time(at);
    this.run({ type: 'review' });
    return this.notices.map(({ to, topic }) => `${to}: ${topic}`);
  }

  get rota(): Rota {
    return toRota(this.state, zones(this.state.timeZone));
  }

  onCall(...times: readonly string[]): readonly string[] {
    const { rota } = this;
    return times.map((each) => rota.at(time(each)).people.join());
  }
}
