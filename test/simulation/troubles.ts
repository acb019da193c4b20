import type { Fault } from '../../sandbox/faults';
import type { Sandbox } from '../../sandbox/sandbox';
import type { Random } from './random';
import type { Operation, Scheduler, Waiter } from './scheduler';
import type { SlackTrouble } from './slack-trouble';
import type { Story } from './story';
import { noteStray } from './strays';
import { createFaultProfile, deathAt, faultForCall, faultText } from './weather';

type Deps = { random: Random; story: Story; scheduler: Scheduler; slackTrouble: SlackTrouble; sandbox: () => Sandbox };

function kindText(fault: Fault): string {
  if (fault.kind === 'timeout') return `timeout ${fault.effect}`;
  return fault.kind === 'server-error' || fault.kind === 'slack-error' ? faultText(fault) : fault.kind;
}

const leavesStray = (fault: Fault | undefined): boolean => fault?.kind === 'server-error' && fault.effect === 'after';

/** On Forge, the call would have begun when it was made. Whatever else it delays an operation by counts as held. */
function addCallTime(operation: Operation, call: Waiter, callMs: number): void {
  const ownMs = operation === call.operation ? Math.max(0, call.madeAtMs + callMs - operation.ownMs) : 0;
  operation.ownMs += ownMs;
  operation.heldMs += callMs - ownMs;
}

/** Injects faults into single calls and records which of them were triggered. */
export function createFaultInjector({ random, story, scheduler, slackTrouble, sandbox }: Deps) {
  const weather = createFaultProfile(random, sandbox().clock.now());
  let over = false;

  /** Runs the work with the fault injected, and returns whether the fault was triggered. */
  async function under(fault: Fault | undefined, work: () => Promise<void>): Promise<boolean> {
    const { faults } = sandbox();
    if (fault !== undefined) faults.add([fault]);
    await work();
    const struck = fault !== undefined && faults.list().length === 0;
    faults.clear();
    return struck;
  }

  /** `underWay` are the operations from before the call, because one that hangs can end them. */
  function note(fault: Fault, what: string, operation: Operation | undefined, underWay: readonly Operation[]): void {
    story.tell(`${what} ! ${faultText(fault)}`);
    // Nothing may depend on a signal to open pages, so a failed one excuses nothing.
    if (!fault.at.startsWith('realtime:')) operation?.faults.push(`${fault.at} ${kindText(fault)}`);
    if (fault.kind === 'timeout') for (const each of underWay) each.mayTimeOut = true;
  }

  return {
    areOver: () => over,
    end() {
      over = true;
    },

    async aroundStart(operation: Operation, work: () => Promise<void>): Promise<void> {
      const death = !over && random.chance(weather.deaths) ? deathAt(random) : undefined;
      operation.mayDie = (await under(death, work)) || operation.mayDie;
      if (operation.mayDie && death !== undefined) story.tell(`${operation.name} ! ${faultText(death)}`);
    },

    async aroundCall(waiter: Waiter, work: () => Promise<void>): Promise<void> {
      const { label, operation } = waiter;
      const { clock } = sandbox();
      const fault = over
        ? undefined
        : (slackTrouble.faultFor(label, clock.now()) ?? faultForCall(label, weather, clock.now(), random));
      const from = clock.now();
      const underWay = scheduler.underWay();
      const struck = await under(fault, leavesStray(fault) ? () => noteStray(sandbox(), work) : work);
      for (const each of underWay) addCallTime(each, waiter, clock.now() - from);
      const what = `${operation?.name ?? 'a person'}: ${label}`;
      if (struck && fault !== undefined) note(fault, what, operation, underWay);
      else story.detail(what);
    },
  };
}
