import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

export default defineConfig({
  base: './',
  plugins: [react()],
  build: { target: 'es2022', chunkSizeWarningLimit: 1_700 },
  // Some Atlaskit packages read `process.env` while they load.
  define: { 'process.env.NODE_ENV': JSON.stringify('production'), 'process.env': '{}' },
});
