"""The pytest plugin: options, fixtures, a test's lifecycle and reports. Nothing here imports the sweep."""
