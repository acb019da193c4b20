import { type AnchorHTMLAttributes, type ReactElement, useContext } from 'react';
import { loadContext, navigateTo, openTab, useModuleContext } from '../api';
import { locate, type PageDestination } from './destinations';
import { NavigationContext } from './navigation';

/** Returns a function that opens any of Baton's pages. Another module opens in a new tab if edits would be lost. */
export function useOpen(): (destination: PageDestination) => Promise<void> {
  const navigation = useContext(NavigationContext);
  return async (destination) => {
    const context = await loadContext();
    const { type, path } = locate(destination, context);
    if (type === context.type && navigation !== undefined) return navigation.goTo(destination.route);
    await (navigation?.isUnsaved ? openTab : navigateTo)(path);
  };
}

type Props = { to: PageDestination } & Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'href' | 'onClick'>;

/** A link to any of Baton's pages. The product follows it, because an ordinary link can't leave the app's frame. */
export function AppLink({ to, className = 'link', ...anchor }: Props): ReactElement {
  const open = useOpen();
  const context = useModuleContext();
  const path = context && locate(to, context).path;
  return (
    <a
      {...anchor}
      className={className}
      href={context === undefined ? `#/${to.route}` : `${context.siteUrl}${path}`}
      onClick={(event) => {
        event.preventDefault();
        void (path !== undefined && (event.metaKey || event.ctrlKey) ? openTab(path) : open(to));
      }}
    />
  );
}
