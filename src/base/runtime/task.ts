import type * as z from 'zod/mini';
import type { CommandTask } from '../ports';
import type { DeepReadonly } from '../shared/parse';

type Schema = z.ZodMiniType<{ readonly type: string }>;
type Body<S extends Schema> = DeepReadonly<z.input<S>>;

/**
 * Bulk work waits while the site is short of REST points. `routine` work may be lost meanwhile, because a scheduled job
 * queues it again. `one-off` work stays queued until it has run.
 */
export type BulkKind = 'routine' | 'one-off';

export type TaskWork = { run(): Promise<void>; readonly bulk?: BulkKind };

/** Returns the work for a queued body, or undefined if the body belongs to another task. */
export type TaskHandler = (body: unknown) => TaskWork | undefined;

/** A task for the `commands` or `daily` queue, or a group of tasks distinguished by `type`. */
export type Task<S extends Schema> = {
  readonly schema: S;
  /** Builds the body to push onto the queue. */
  readonly of: (body: Body<S>) => CommandTask;
  /** Builds the handler that a module lists in `tasks`. `bulkOf` returns undefined for a task that must not wait. */
  handledBy(
    run: (task: z.output<S>) => Promise<void>,
    bulkOf?: (task: z.output<S>) => BulkKind | undefined,
  ): TaskHandler;
};

/** Queued tasks outlive a deployment. If a schema stops accepting a body, convert it in `app/upgrade-task.ts`. */
export const defineTask = <S extends Schema>(schema: S): Task<S> => ({
  schema,
  of: (body) => taskBody<Task<Schema>>(body as Body<Schema>),
  handledBy: (run, bulkOf) => (body) => {
    const parsed = schema.safeParse(body);
    return parsed.success ? { run: () => run(parsed.data), bulk: bulkOf?.(parsed.data) } : undefined;
  },
});

/**
 * Equivalent to `task.of(body)`. Write `taskBody<typeof task>(body)` in code that must start without loading the
 * schema.
 */
export function taskBody<T extends { readonly of: (body: never) => CommandTask } = never>(
  body: Parameters<T['of']>[0],
): CommandTask {
  return body as CommandTask;
}
