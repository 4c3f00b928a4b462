// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./sale-status.en.js";
import { ko } from "./sale-status.ko.js";

export const messages = catalogue(en, ko);
