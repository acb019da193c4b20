import type { ReactElement, ReactNode } from 'react';
import { Tabs } from '../ui/tab-list';
import { useNavigation } from './navigation';

type Section = { id: string; label: string; content: ReactNode };
type Props = {
  route: string;
  label: string;
  sections: readonly [Section, ...Section[]];
  /** Shown at the top of every section. */
  children?: ReactNode;
};

/** Tabs within a page, each with an address below the page's route. */
export function Sections({ route, label, sections, children }: Props): ReactElement {
  const { below, goTo } = useNavigation();
  const open = sections.find(({ id }) => id === below[0]) ?? sections[0];
  return (
    <Tabs label={label} tabs={sections} open={open.id} onOpen={(id) => goTo(`${route}/${id}`)}>
      {children}
      {open.content}
    </Tabs>
  );
}
