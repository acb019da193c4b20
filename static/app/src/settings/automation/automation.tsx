import { WebApi } from './web-api';

export const Automation = () => <WebApi />;
