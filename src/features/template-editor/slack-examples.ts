import { confluenceIdOf, customTextIn } from '../../messaging/core/wording';
import type { Template } from '../../messaging/templates/catalog';
import { renderSlackMessage } from '../../messaging/templates/slack';
import { WORDING, wordingIn } from '../../messaging/templates/store';
import type { Services, SlackExample } from '../module';
import { EXAMPLE_PAGE, exampleOf, exampleRowOf, surfacesOf } from './preview';
import { listTemplates } from './services';

/** Every type of Slack message, with the site's texts. */
export async function buildExampleMessages(services: Services): Promise<readonly SlackExample[]> {
  const wording = wordingIn(await services.store.getMany([WORDING]), services.log);

  function example(template: Template, { isPage }: { isPage: boolean }): SlackExample {
    const scene = { at: services.clock.now(), subject: isPage ? EXAMPLE_PAGE : undefined };
    const content = exampleOf(template, scene, customTextIn(wording, template, isPage));
    const { blocks } = renderSlackMessage(content, { row: exampleRowOf(template), people: new Map(), wording });
    return { name: isPage ? `${template.name} (Confluence)` : template.name, blocks };
  }

  return (await listTemplates(services))
    .filter((template) => surfacesOf(template).includes('slack'))
    .flatMap((template) => {
      const forJira = example(template, { isPage: false });
      const confluenceText = wording?.[confluenceIdOf(template.id)];
      return confluenceText ? [forJira, example(template, { isPage: true })] : [forJira];
    });
}
