import { expectTypeOf } from 'vitest';
import type { routingTask } from '../../src/assignments/store/tasks';
import type { QueuedTasks } from '../../src/base/ports';
import type { Engine, EngineRecordType } from '../../src/features/engine';
import type { Setting } from '../../src/messaging/workspaces/settings';

// A task can be queued only through its definition, which knows its type.
type RoutingBody = Parameters<typeof routingTask.of>[0];
expectTypeOf<{ type: 'route' }>().toExtend<RoutingBody>();
expectTypeOf<{ type: 'ruote' }>().not.toExtend<RoutingBody>();
expectTypeOf<{ type: 'route' }>().not.toExtend<QueuedTasks['commands']>();

// No member of an engine or a record type can be left out, except those that only add to Health or History.
type OptionalMember =
  'unmatchedNames' | 'listNameRefreshes' | 'listDelayedWork' | 'countWaitingForShare' | 'listLaterRequests';
expectTypeOf<Engine>().toExtend<Required<Omit<Engine, OptionalMember>>>();
expectTypeOf<EngineRecordType>().toExtend<Required<EngineRecordType>>();
expectTypeOf<Engine['records'][number]>().toExtend<EngineRecordType>();

// A Slack setting has a name in the audit log, and a value for site files that are older than it.
expectTypeOf<Setting>().toExtend<{ label: string; default: string | boolean }>();
