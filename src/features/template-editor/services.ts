import { createOneOffSenders } from '../../messaging/delivery/failures/alerts';
import { UNTRACKED } from '../../messaging/delivery/failures/outages';
import { createTemplateStore } from '../../messaging/templates/store';
import { gather, type Services } from '../module';
import { createTemplateCalls, type ListedTemplate } from './calls';

/** Lists every type of message, in the order shown on the "Templates" page. */
export const listTemplates = (services: Services): Promise<readonly ListedTemplate[]> =>
  gather(services.modules, async (appModule) =>
    Object.entries((await appModule.templates?.(services)) ?? {}).flatMap(([group, { templates }]) =>
      templates.map((template) => ({ ...template, group })),
    ),
  );

export const openTemplateCalls = async (services: Services) =>
  createTemplateCalls({
    ...services,
    listed: await listTemplates(services),
    templates: createTemplateStore(services),
    senders: createOneOffSenders({ ...services, outages: UNTRACKED }),
  });
