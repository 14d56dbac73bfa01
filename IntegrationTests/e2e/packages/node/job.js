module.exports = (world, spec = "0 0 9 * * *") => {
  const job = { projectId: 123, executorId: 456, createdBy: "me", timezone: "UTC", startDate: "2026-01-01T09:00:00Z" };
  return world.api("POST", "/jobs", [{ ...job, spec }]);
};
