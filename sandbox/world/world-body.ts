import { z } from 'zod';
import { type Adf, parseAdf } from '../atlassian/adf';
import { spaceStrictness } from '../confluence/strictness';
import { strictness } from '../jira/strictness';
import type { World } from './world';

const id = z.string().min(1);

export const fieldAutomation = z.strictObject({
  afterSeconds: z.number().min(0),
  summaryContains: z.string().optional(),
  fields: z.record(z.string(), z.unknown()),
});

const listedField = z.object({
  id,
  name: z.string(),
  schema: z
    .looseObject({ items: id, system: id, custom: id, customId: z.number() })
    .partial()
    .extend({ type: id })
    .optional(),
  scope: z.object({ type: id, project: z.object({ id }) }).optional(),
});

/** The schema of a world received over HTTP. */
export const worldBody: z.ZodType<World> = z.object({
  site: z.object({ cloudId: id, url: z.url(), installationId: id }),
  people: z.array(
    z.object({
      accountId: id,
      name: z.string(),
      email: z.string(),
      showsEmail: z.boolean().optional(),
      admin: z.boolean(),
      active: z.boolean(),
      timeZone: z.string().optional(),
      type: z.literal('customer').optional(),
      hasJira: z.boolean().optional(),
    }),
  ),
  groups: z.array(z.object({ id, name: id, members: z.array(id) })).default([]),
  roles: z
    .array(
      z.object({
        id: z.number().int(),
        name: id,
        actors: z.array(
          z.union([z.object({ projectId: id, accountId: id }), z.object({ projectId: id, groupId: id })]),
        ),
      }),
    )
    .default([]),
  projects: z.array(
    z.object({
      id,
      key: id,
      name: z.string(),
      type: z.literal('service_desk').optional(),
      isTeamManaged: z.boolean().optional(),
      automations: z.array(fieldAutomation).optional(),
      strictness: strictness.optional(),
    }),
  ),
  fields: z.array(listedField).optional(),
  fieldValues: z.record(z.string(), z.array(z.object({ id, name: z.string() }))).optional(),
  workItems: z.array(
    z.object({
      id,
      key: id,
      projectId: id,
      type: z.string(),
      status: z.string(),
      summary: z.string(),
      description: z.string().or(z.custom<Adf>(parseAdf)),
      reporter: id,
      assignee: id.optional(),
      priority: id.optional(),
      labels: z.array(id).optional(),
      attachments: z.array(id).optional(),
      fields: z.record(z.string(), z.json()).optional(),
    }),
  ),
  spaces: z.array(
    z.object({ id, key: id, name: z.string(), admins: z.array(id).optional(), strictness: spaceStrictness.optional() }),
  ),
  pages: z.array(
    z.object({
      id,
      spaceId: id,
      parentId: id.optional(),
      kind: z.enum(['live', 'blogpost']).optional(),
      title: z.string(),
      author: id,
      text: z.string().or(z.object({ representation: z.literal('storage'), value: z.string() })),
      attachments: z.array(id).optional(),
      labels: z.array(id).optional(),
    }),
  ),
  workspaces: z.array(
    z.object({
      teamId: id,
      name: z.string(),
      domain: z.string(),
      enterprise: z.object({ id, name: z.string() }).optional(),
      disabled: z.boolean().optional(),
      app: z.object({
        appId: id,
        botUserId: id,
        botId: id,
        token: id,
        scopes: z.array(z.string()),
        installed: z.boolean().optional(),
      }),
      members: z.array(
        z.object({
          userId: id,
          name: z.string(),
          email: z.string(),
          deactivated: z.boolean().optional(),
          bot: z.boolean().optional(),
          guest: z.boolean().optional(),
          singleChannel: z.boolean().optional(),
          admin: z.boolean().optional(),
          unconfirmed: z.boolean().optional(),
          tz: z.string().optional(),
        }),
      ),
      channels: z.array(
        z.object({
          id,
          name: z.string(),
          members: z.array(id),
          private: z.boolean().optional(),
          archived: z.boolean().optional(),
        }),
      ),
    }),
  ),
});
