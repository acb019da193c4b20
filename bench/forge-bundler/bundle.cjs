/**
 * Bundles files of the app as `forge deploy` does, without logging in: Atlassian's own configuration, with what its Node
 * bundler adds. Called with the output folder and `name=file` pairs, from the folder of the app.
 */
const webpack = require('webpack');
const { getCommonWebpackConfig } = require('@forge/bundler/out/config/common');

const [, , folder, ...entries] = process.argv;
const entryPoints = entries.map((entry) => {
  const [name, path] = entry.split('=');
  return { name, path };
});
const config = getCommonWebpackConfig({ entryPoints, appDirectory: process.cwd(), watchMode: false });
config.target = 'node18';
Object.assign(config.output, { filename: '[name].cjs', path: folder });
config.module.rules.push({ test: /\.m?js$/, resolve: { fullySpecified: false } });

webpack(config).run((error, stats) => {
  if (error) throw error;
  if (!stats.hasErrors()) return;
  console.error(stats.toString({ all: false, errors: true }));
  process.exitCode = 1;
});
