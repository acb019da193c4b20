import type { ReactElement } from 'react';
import { ask } from '../api';
import { ListEnd } from '../lists/list-end';
import { spaceTexts as texts } from '../texts/space';
import { Empty, Loaded } from '../ui/feedback';
import { FilterBar, SearchFilter } from '../ui/filter';
import { OutsideLink } from '../ui/outside-link';
import { Table, usePages } from '../ui/table';
import { RequestButton } from './request';
import styles from './space.module.css';

type Props = { search: string | undefined; onSearch: (text: string) => void; onRequested: () => void };

export function OtherPages({ search, onSearch, onRequested }: Props): ReactElement {
  const list = usePages(['space/other-pages', search], (cursor) => ask('space/other-pages', { search, cursor }));
  const pages = list.data?.pages.flatMap((each) => (each.ok ? each.value.pages : [])) ?? [];
  const { title, text } = search === undefined ? texts.noOthers : texts.noOtherMatch;
  return (
    <>
      <FilterBar>
        <SearchFilter label={texts.search} value={search ?? ''} onSearch={onSearch} />
      </FilterBar>
      <Loaded query={list} what={texts.pages}>
        {() => (
          <>
            {pages.length === 0 ? null : (
              <div className={styles.list}>
                <Table
                  rows={pages}
                  keyOf={({ id }) => id}
                  columns={[
                    {
                      title: texts.columns.page,
                      cell: (page) => (
                        <div className={styles.title}>
                          <OutsideLink label={page.title} url={page.url} />
                        </div>
                      ),
                    },
                    {
                      title: texts.columns.actions,
                      short: '',
                      isTitleHidden: true,
                      cell: (page) => (
                        <div className={styles.actions}>
                          <RequestButton page={page} onRequested={onRequested} />
                        </div>
                      ),
                    },
                  ]}
                />
              </div>
            )}
            <ListEnd
              notSearched={texts.notSearched}
              list={list}
              search={search}
              count={pages.length}
              empty={pages.length === 0 && <Empty title={title}>{text}</Empty>}
            />
          </>
        )}
      </Loaded>
    </>
  );
}
