import { Fragment, type ReactNode } from 'react';
import { filesEnding, type ShownFiles } from '../../../../src/base/shared/attachments/shown-files';
import { OutsideLink } from '../ui/outside-link';
import styles from './approval.module.css';

export function Files({ files }: { files: ShownFiles | undefined }): ReactNode {
  if (files === undefined) return null;
  return (
    <p className={styles.files}>
      {files.label}
      {files.links.map(({ name, url }, index) => (
        <Fragment key={url}>
          {index === 0 ? ': ' : ', '}
          <OutsideLink label={name} url={url} />
        </Fragment>
      ))}
      {filesEnding(files)}
    </p>
  );
}
