<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="longhaul" tests="10" failures="0" errors="0" time="18.600">
  <testsuite name="TimeToLeader" tests="1" failures="0" errors="0" skipped="0" time="5.300">
    <testcase classname="dev.longhaul.TimeToLeader" name="w 100-200" time="5.300">
      <system-out>Verdict: Not enough data</system-out>
    </testcase>
  </testsuite>
  <testsuite name="SplitBrain" tests="1" failures="0" errors="0" skipped="0" time="1.700">
    <testcase classname="dev.longhaul.SplitBrain" name="w 100-200" time="1.700">
      <system-out>Verdict: Not enough data</system-out>
    </testcase>
  </testsuite>
  <testsuite name="ElectionFrequency" tests="1" failures="0" errors="0" skipped="0" time="10.300">
    <testcase classname="dev.longhaul.ElectionFrequency" name="w 100-200" time="10.300">
      <system-out>Verdict: Not enough data</system-out>
    </testcase>
  </testsuite>
  <testsuite name="WriteLatency" tests="1" failures="0" errors="0" skipped="0" time="1.300">
    <testcase classname="dev.longhaul.WriteLatency" name="w 100-200" time="1.300">
      <system-out>Verdict: Not enough data</system-out>
    </testcase>
  </testsuite>
  <testsuite name="Safety" tests="6" failures="0" errors="0" skipped="0" time="0.000">
    <testcase classname="dev.longhaul.Safety" name="at most one leader per term" time="0.000"/>
    <testcase classname="dev.longhaul.Safety" name="no acknowledged write is lost" time="0.000"/>
    <testcase classname="dev.longhaul.Safety" name="no stale read" time="0.000"/>
    <testcase classname="dev.longhaul.Safety" name="histories are linearizable" time="0.000"/>
    <testcase classname="dev.longhaul.Safety" name="no change takes effect twice" time="0.000"/>
    <testcase classname="dev.longhaul.Safety" name="no process reads backwards or misses its own write" time="0.000"/>
  </testsuite>
</testsuites>
