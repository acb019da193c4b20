import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { UnstartedPages } from '../../../../../src/app/contract';
import { openTab, readConfluence } from '../../api';
import { existingTexts } from '../../texts/existing';
import { Loaded } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import styles from './existing.module.css';

const texts = existingTexts.unstarted;

type TitledPage = { id: string; title: string; url: string };

/** Lists the pages on which Baton started no approval, by reason. */
export const Unstarted = ({ groups }: { groups: readonly UnstartedPages[] }): ReactElement => (
  <Fold title={texts.title(groups.reduce((sum, { count }) => sum + count, 0))} isLazy>
    {groups.map((group) => (
      <Group key={group.reason} {...group} />
    ))}
  </Fold>
);

function Group({ reason, count, ids }: UnstartedPages): ReactElement {
  const titles = useQuery({ queryKey: ['existing/titles', ids], queryFn: () => readTitles(ids) });
  return (
    <section className={styles.unstarted}>
      <h3>{reason}</h3>
      <Loaded query={titles} what={existingTexts.dialog.what}>
        {(pages) => (
          <ul>
            {pages.map(({ id, title, url }) => (
              <li key={id}>
                <button type="button" className="link" onClick={() => openTab(url)}>
                  {title}
                </button>
              </li>
            ))}
            {pages.length < ids.length && <li>{texts.hidden(ids.length - pages.length)}</li>}
            {count > ids.length && <li>{existingTexts.dialog.others(count - ids.length)}</li>}
          </ul>
        )}
      </Loaded>
    </section>
  );
}

/** Reads as the viewer, so it leaves out the pages that they can't open. */
async function readTitles(ids: readonly string[]): Promise<readonly TitledPage[]> {
  const query = `id=${ids.join(',')}&status=current,archived&limit=${ids.length}`;
  const { results } = Object(await readConfluence(`/wiki/api/v2/pages?${query}`));
  return [...results].map(({ id, title, _links }) => ({ id, title, url: `/wiki${_links.webui}` }));
}
