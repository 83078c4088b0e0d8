// The tour's steps with nodes, replicas and access. All three nodes are up.
const capture = require('./screenshots');

async function readBalancePlan(tab) {
  await tab.visit('balance');
  await tab.sees('Preferred leaders');
  await capture(tab, 'balance');
}

module.exports = [readBalancePlan];
